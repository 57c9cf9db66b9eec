import type { BackgroundWork } from '../stores/ports.ts'

/** Only Chromium has the Battery Status API. */
interface Battery extends EventTarget {
  charging: boolean
  level: number
}

/** The level at which Chrome's Energy Saver starts. */
const LOW_BATTERY = 0.2

/** [G4] Follows whether the tab is hidden and whether the battery is low. */
export function watchBackgroundWork(store: BackgroundWork): void {
  store.setState({ isHidden: document.hidden })
  document.addEventListener('visibilitychange', () => store.setState({ isHidden: document.hidden }))
  void (navigator as { getBattery?(): Promise<Battery> }).getBattery?.().then(
    (battery) => {
      const update = (): void => store.setState({ isBatteryLow: !battery.charging && battery.level <= LOW_BATTERY })
      for (const type of ['chargingchange', 'levelchange']) battery.addEventListener(type, update)
      update()
    },
    () => {
      /* A frame may not be allowed to ask. */
    },
  )
}
