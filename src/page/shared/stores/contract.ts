/** The names of the contract that the stores use, in one place. */
export { DEFAULT_EPOCH, DEFAULT_LIMITS } from '../../../contract/run-defaults.ts'
export { applyEdits, computeFileEdits, isSameContent, getFileText, selectTextFiles } from '../../../contract/files.ts'
export type { FileContent, FileEdits, Files } from '../../../contract/files.ts'
export type { RunRequest } from '../../../contract/run.ts'
export type { HttpRequest, Pace, TimedCommand, WorldCommand } from '../../../contract/commands.ts'
export type { Inspection, TableChoice } from '../../../contract/table-inspection.ts'
export type { EventOf, LabEvent } from '../../../contract/events.ts'

export { gradedFiles, gradedLab } from '../../../contract/learner-files.ts'
export type { CheckRequest, CheckResult, PlannedCheck, Verdict } from '../../../contract/grade.ts'
export type { PointOfNoReturn } from '../../../contract/point-of-no-return.ts'
export { selectPytestFiles, selectServiceFiles } from '../../../contract/folder.ts'
export type { Folder, LeftOut } from '../../../contract/folder.ts'
export { isLabFile, definesLab, findLabFile, listProcessNames, getServerSystem } from '../../../contract/lab.ts'
export { speaksHttp } from '../../../contract/servers.ts'
export type { Lab, LabService, SourceProblem } from '../../../contract/lab.ts'
export type { BuiltImage, Layer } from '../../../contract/container-image.ts'
export type { Glossary, GlossaryTerm, LessonSearchText } from '../../../contract/course-text.ts'
export type { LinkMoment, RunLink } from '../../../contract/link.ts'
export type {
  Lesson,
  LessonCard,
  ProseSection,
  RuntimeKind,
  SavedFault,
  SavedRequest,
} from '../../../contract/lesson.ts'
export type {
  BootProgress,
  ClockState,
  JoinedRun,
  TravelTarget,
  Run,
  RunListener,
  RunSummary,
  SandboxRuntime,
} from '../../../contract/runtime.ts'
export { PANELS, PANEL_KEYS, PANEL_TITLES } from '../../../contract/panels.ts'
export type { PanelId } from '../../../contract/panels.ts'
export type { Stop } from '../../../contract/breakpoint.ts'
export type { Ns } from '../../../lib/time.ts'
export type { OutsideWorld } from '../../../contract/outside-world.ts'
