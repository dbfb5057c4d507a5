/** The connection broke between the first picture and the page around it. */
export function showLoadFailure(root: HTMLElement): void {
  const message = document.createElement('p');
  message.className = 'incomplete';
  message.setAttribute('role', 'alert');
  message.textContent = 'The rest of this page could not be loaded. Please reload it.';
  root.append(message);
}
