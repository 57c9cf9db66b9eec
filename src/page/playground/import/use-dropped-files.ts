import { useEffect, useEffectEvent, useState } from 'react'

/** Takes files and folders that are dropped anywhere on the page. Returns whether some are being dragged over it. */
export function useDroppedFiles(onDrop: (items: (FileSystemEntry | File)[]) => void): boolean {
  const [isDragging, setDragging] = useState(false)
  const dropped = useEffectEvent(onDrop)
  useEffect(() => {
    const listening = new AbortController()
    // Safari does not say where a drag goes next, so the elements that it has entered are counted.
    let entered = 0
    const on = (type: 'dragenter' | 'dragover' | 'dragleave' | 'drop', handle: (data: DataTransfer) => void) =>
      window.addEventListener(
        type,
        (event) => {
          if (!event.dataTransfer?.types.includes('Files')) return
          event.preventDefault()
          handle(event.dataTransfer)
          setDragging(entered > 0)
        },
        { signal: listening.signal },
      )
    on('dragenter', () => entered++)
    on('dragleave', () => (entered = Math.max(0, entered - 1)))
    on('dragover', (data) => (data.dropEffect = 'copy'))
    on('drop', ({ items }) => {
      entered = 0
      // The items can be read only while the event is being handled.
      dropped([...items].flatMap((item) => item.webkitGetAsEntry() ?? item.getAsFile() ?? []))
    })
    return () => listening.abort()
  }, [])
  return isDragging
}
