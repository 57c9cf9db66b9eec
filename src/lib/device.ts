/** What a browser reveals about its device. Unknown values are undefined. */
export interface Device {
  hardwareConcurrency?: number
  /** In GB, rounded. Only in Chromium. */
  deviceMemory?: number
  userAgent: string
  connection?: { saveData?: boolean }
}

/** The most memory (GB) of a device that gets the frugal settings. */
const LITTLE = 4
/** A phone ends a tab that takes far less than the memory it has. */
const PHONE = /Android|iPhone|Mobile/

/** [K30] Whether a device needs the frugal settings. One that does not report its memory may have little. */
export const hasLittleMemory = ({ deviceMemory = 0, userAgent }: Device): boolean =>
  deviceMemory <= LITTLE || PHONE.test(userAgent)

/** Whether this is a computer that does not report its memory. */
export const isMemoryUnknown = ({ deviceMemory, userAgent }: Device): boolean =>
  deviceMemory === undefined && !PHONE.test(userAgent)

/** Whether the user has asked the browser to save data. */
export const isSavingData = (device: Device): boolean => device.connection?.saveData === true
