const TABLES = [
  'create table course_group_work (lesson text primary key, is_group_work boolean not null)',
  `create table kept_lessons (
    class_id uuid not null references classes on delete cascade,
    lesson text not null,
    primary key (class_id, lesson)
  )`,
  `create table lesson_groups (
    class_id uuid not null references classes on delete cascade,
    user_id uuid not null references users on delete cascade,
    lesson text not null,
    group_name text not null,
    primary key (class_id, user_id, lesson)
  )`,
  'create index on lesson_groups (class_id, lesson, group_name)',
  'create index on lesson_groups (user_id)',
  'create index on members (class_id, group_name) where group_name is not null',
  'alter table submissions rename group_hand_in to copy_of',
  `alter table submissions
    alter user_id drop not null,
    add left_to text,
    add sender_id uuid references users on delete set null,
    add is_legacy boolean not null default false`,
  'create index on submissions (class_id, lesson, left_to) where left_to is not null',
  'create index on submissions (sender_id) where sender_id is not null',
  'alter table marks drop user_id',
  'create index on marks (class_id, lesson)',
  "alter table seen_grades add mark_aliases jsonb not null default '{}'",
]

const COLUMNS = 'id, class_id, lesson, files, at, fingerprint, key, grade, summary, failed, copy_of'

/** `offset 0` keeps the planner to the indexes, even before the tables have statistics. */
const VIEWS = [
  `create view group_lessons as
    select class_id, lesson from lesson_schemes
    where (scheme->>'isGroupWork')::boolean and lesson not in (select lesson from course_group_work where not is_group_work)
    union all
    select classes.id, lesson from classes, course_group_work course
    where is_group_work and not exists (
      select from lesson_schemes where (class_id, lesson) = (classes.id, course.lesson) and scheme->>'isGroupWork' is not null
    )`,
  `create view group_members as
    select class_id, lesson, user_id, group_name, false as is_kept from members join group_lessons one using (class_id)
    where group_name is not null and role = 'learner'
      and not exists (select from kept_lessons where (class_id, lesson) = (one.class_id, one.lesson))
    union all
    select class_id, lesson, user_id, seat.group_name, true
    from lesson_groups seat join kept_lessons using (class_id, lesson) join group_lessons using (class_id, lesson)
      join members using (class_id, user_id)
    where role = 'learner'`,
  `create view held_submissions as
    select ${COLUMNS}, user_id, case when copy_of is null then user_id else sender_id end as sender_id
    from submissions where user_id is not null
    union all
    select id, own.class_id, own.lesson, files, at, fingerprint, key, grade, summary, failed, copy_of, own.user_id, sender
    from group_members own, lateral (
      select one.* from (
        select user_id from members
        where not own.is_kept and (class_id, group_name, role) = (own.class_id, own.group_name, 'learner')
        union all
        select user_id from lesson_groups
        where own.is_kept and (class_id, lesson, group_name) = (own.class_id, own.lesson, own.group_name)
      ) partner, lateral (
        select ${COLUMNS}, user_id as sender from submissions
        where (class_id, user_id, lesson) = (own.class_id, partner.user_id, own.lesson) and copy_of is null and not is_legacy
        offset 0
      ) one
      where partner.user_id <> own.user_id
      union all
      select ${COLUMNS}, sender_id from submissions
      where (class_id, lesson, left_to) = (own.class_id, own.lesson, own.group_name)
    ) shared`,
]

/**
 * Release 1.1 gave each member a copy. Where the sender's present group all have the same copy, with the same result and
 * mark, they refer to the original instead. Everything else goes on counting only for those for whom it counted.
 */
const COPIES = [
  // PostgreSQL cannot look into JSON that has a NUL.
  String.raw`insert into course_group_work
    select entry->>'id', true from syllabus, json_array_elements(replace(lessons::text, '\u0000', '\u0020')::json) entry
    where (entry->'scheme'->>'isGroupWork')::boolean`,
  `update members set group_name = null
    where group_name is not null and (role <> 'learner' or user_id in (select id from users where deleted_at is not null))`,
  `create temporary table works on commit drop as
    select one.id, class_id, lesson, user_id, coalesce(copy_of, one.id) as original, summary::text, group_name,
      mark.id as mark_id, (mark.at, mark.choice::text, mark.feedback::text)::text as mark
    from submissions one left join group_members using (class_id, lesson, user_id)
      left join lateral (select id, at, choice, feedback from marks where submission_id = one.id order by id desc limit 1) mark on true
    where copy_of is not null or group_name is not null`,
  'create index on works (original)',
  'analyze works',
  `create temporary table partners on commit drop as
    select sent.id as original, sent.mark_id as original_mark, partner.user_id, copy.id as copy, copy.mark_id as copy_mark
    from works sent join group_members partner using (class_id, lesson, group_name)
      left join works copy on (copy.original, copy.class_id, copy.user_id) = (sent.id, sent.class_id, partner.user_id)
        and copy.mark = sent.mark and (copy.summary is null or copy.summary = sent.summary)
    where sent.id = sent.original and partner.user_id <> sent.user_id`,
  'update submissions set is_legacy = true where id in (select original from partners where copy is null)',
  'delete from partners where original in (select original from partners where copy is null)',

  'update defence_sittings set work_id = original from partners where work_id = copy',
  `update seen_grades set seen = replace(seen::text, copy::text, original::text)::json
    from partners where seen_grades.user_id = partners.user_id and seen->>'work' = copy::text`,
  `update seen_grades set mark_aliases = aliases from (
      select class_id, works.user_id, lesson, jsonb_object_agg(original_mark::text, copy_mark) as aliases
      from partners join works on id = copy where copy_mark is not null group by 1, 2, 3
    ) marked where (seen_grades.class_id, seen_grades.user_id, seen_grades.lesson) = (marked.class_id, marked.user_id, marked.lesson)`,
  // Marks and results of regrades go with them, and a queued job that finds no submission ends at once.
  'delete from submissions where id in (select copy from partners)',

  `update submissions copy set sender_id = sent.user_id,
      is_legacy = copy.is_legacy or (copy.id <> sent.id and copy.class_id = sent.class_id)
    from submissions sent where sent.id = copy.copy_of`,
  // An original whose sender has moved stays a copy of itself, so that it never counts for the partners in the new class.
  `update submissions sent set copy_of = null, sender_id = null where copy_of = id and (
      not exists (
        select from works join former_learners former using (class_id)
        where original = sent.id and class_id <> sent.class_id and former.user_id = sent.user_id and moved_to is not null
      )
      or exists (select from works where original = sent.id and class_id = sent.class_id and id <> sent.id)
    )`,
  `insert into kept_lessons select distinct class_id, lesson from submissions where is_legacy`,
  `insert into lesson_groups
    select class_id, user_id, lesson, group_name from members join kept_lessons using (class_id) where group_name is not null`,
  'update members set grades_revision = gen_random_uuid() where user_id in (select user_id from works)',
]

export const GROUP_WORK = [...TABLES, ...VIEWS, ...COPIES]
