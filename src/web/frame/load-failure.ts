/** Reports code that could not be loaded. Whatever is on screen stays usable. */
export function showLoadFailure(error: unknown): void {
  reportError(error);
  if (document.querySelector('.incomplete')) return;
  const message = document.createElement('p');
  message.className = 'incomplete';
  message.setAttribute('role', 'alert');
  message.textContent = 'The rest of this page could not be loaded. Please reload it.';
  document.body.append(message);
}
