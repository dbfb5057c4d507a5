/** Hands over a file that is dropped anywhere on the page: the browser would show it in place of the page. */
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
