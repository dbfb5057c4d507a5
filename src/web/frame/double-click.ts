/** Keeps the rest of a double click from pressing a control that has replaced the clicked one. */
export function guardDoubleClicks(root: HTMLElement): void {
  let previous: { control: Element | null; label: string | undefined } | null = null;
  let isReplaced = false;
  const guard = (event: MouseEvent): void => {
    if (event.type === 'mousedown' && event.target instanceof Element) {
      const control = event.target.closest('button, label, input');
      const label = control?.textContent;
      isReplaced = control !== previous?.control || label !== previous.label;
      previous = { control, label };
    }
    if (event.detail <= 1 || !isReplaced) return;
    event.preventDefault();
    event.stopPropagation();
  };
  root.addEventListener('mousedown', guard, true);
  root.addEventListener('click', guard, true);
}
