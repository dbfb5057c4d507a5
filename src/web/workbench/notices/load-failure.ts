/**
 * Shows an error when the first picture has been painted but the code for the rest of the page
 * failed to load.
 */
export function showLoadFailure(root: HTMLElement): void {
  const message = document.createElement('p');
  message.className = 'incomplete';
  message.setAttribute('role', 'alert');
  message.textContent = 'The rest of this page could not be loaded. Please reload it.';
  root.append(message);
}
