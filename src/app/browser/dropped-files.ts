/**
 * Calls the listener with any file dropped on the page, and prevents the browser from navigating to
 * that file.
 */
export function onDroppedFile(listener: (file: File) => void): void {
  const onDrag = (event: DragEvent): void => {
    if (!event.dataTransfer?.types.includes('Files')) return;
    event.preventDefault();
    const [file] = event.dataTransfer.files;
    if (file && event.type === 'drop') listener(file);
  };
  addEventListener('dragover', onDrag);
  addEventListener('drop', onDrag);
}
