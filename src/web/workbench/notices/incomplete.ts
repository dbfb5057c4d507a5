/** The connection broke between the first picture and the page around it. */
export function showLoadFailure(root: HTMLElement): void {
  const sentence = document.createElement('p');
  sentence.className = 'incomplete';
  sentence.setAttribute('role', 'alert');
  sentence.textContent = 'The rest of this page could not be loaded. Please reload it.';
  root.append(sentence);
}
