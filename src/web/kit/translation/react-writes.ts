/**
 * React's writes to the DOM, made safe for page translation. The production build routes React DOM
 * through these functions (`scripts/build/translatable-react.ts`).
 *
 * A translator replaces, merges and rewrites text nodes, and reorders or copies inline elements.
 * React keeps references to the original nodes, so it would throw when it removes one, or update
 * one that is no longer shown. These functions record what React rendered into each element. Before
 * React changes an element, they restore its sentence from that record. The translator then sees
 * new English text and translates it. The rest of the page keeps its translation.
 */
import { markIfValue } from './mark-values.ts';

/** What React rendered: the children of each element, their parents, and each text node's text. */
const childrenOf = new WeakMap<Node, Node[]>();
const parentOf = new WeakMap<Node, Node>();
const textOf = new WeakMap<Node, string | null>();

/** The nodes that a translator treats as parts of a sentence. */
const INLINE_NODE = /^(#text|A|B|BDI|CODE|EM|FONT|I|KBD|MARK|SMALL|SPAN|STRONG|SUB|SUP|TIME)$/;

const isInline = (node: Node): boolean => INLINE_NODE.test(node.nodeName);

/**
 * Returns the current children, without those that our own code adds to a React element, such as a
 * canvas. Those are never inline, and never beside React's text.
 */
function listManagedChildren(parent: Node, rendered: readonly Node[]): readonly ChildNode[] {
  const hasText = rendered.some((child) => textOf.has(child));
  const children: ChildNode[] = [];
  for (let child = parent.firstChild; child; child = child.nextSibling)
    if (hasText || parentOf.get(child) === parent || isInline(child)) children.push(child);
  return children;
}

const isRewritten = (node: Node): boolean => node.nodeValue !== (textOf.get(node) ?? null);

/** True if the element is in the page, with the children and text that React gave it. */
function isIntact(parent: Node): boolean {
  if (!parent.isConnected) return false;
  const rendered = childrenOf.get(parent) ?? [];
  const current = listManagedChildren(parent, rendered);
  return (
    current.length === rendered.length &&
    current.every((child, i) => child === rendered[i] && !isRewritten(child))
  );
}

/** Restores an element and the inline elements in it. Nodes in the right place keep their focus. */
function restore(parent: Node): void {
  const rendered = childrenOf.get(parent);
  if (!rendered) return;
  for (const child of listManagedChildren(parent, rendered))
    if (parentOf.get(child) !== parent) child.remove();
  const remaining = new Set(listManagedChildren(parent, rendered));
  for (const child of rendered) {
    const [next = null] = remaining;
    if (child !== next) parent.insertBefore(child, next);
    remaining.delete(child as ChildNode);
    if (isRewritten(child)) child.nodeValue = textOf.get(child) ?? null;
    if (isInline(child)) restore(child);
  }
}

/** If a translator has changed the element, restores it together with the rest of its sentence. */
function undoTranslation(element: Node | undefined): void {
  let sentence: Node | undefined;
  for (let node = element; node && !isIntact(node); node = parentOf.get(node)) {
    sentence = node;
    if (!isInline(node)) break;
  }
  if (sentence) restore(sentence);
}

function record(parent: Node, child: Node, before: Node | null): void {
  const children = childrenOf.get(parent) ?? [];
  childrenOf.set(parent, children);
  if (parentOf.get(child) === parent) children.splice(children.indexOf(child), 1);
  children.splice(before ? children.indexOf(before) : children.length, 0, child);
  parentOf.set(child, parent);
  if (child instanceof Text) textOf.set(child, child.data);
}

/** Appends a child to a new element, which no translator has seen yet. */
export function appendInitialChild(parent: Node, child: Node): void {
  parent.appendChild(child);
  record(parent, child, null);
}

/** Inserts or moves a child. Without `before`, the child goes last. */
export function insertChild(parent: Node, child: Node, before: Node | null): void {
  undoTranslation(parent);
  parent.insertBefore(child, before);
  record(parent, child, before);
}

export function removeChild(parent: Node, child: Node): void {
  undoTranslation(parent);
  parent.removeChild(child);
  const children = childrenOf.get(parent);
  children?.splice(children.indexOf(child), 1);
  parentOf.delete(child);
}

/** Sets the text of a text node that has siblings. */
export function setNodeText(node: Text, text: string): void {
  undoTranslation(parentOf.get(node));
  node.data = text;
  textOf.set(node, node.data);
}

/** Replaces the content of an element with text. */
export function setElementText(element: Element, text: string): void {
  undoTranslation(element);
  markIfValue(element, text);
  const { firstChild, lastChild } = element;
  // Updating the existing text node is faster than replacing it.
  if (text && firstChild instanceof Text && firstChild === lastChild) firstChild.data = text;
  else element.textContent = text;
  for (const child of childrenOf.get(element)?.splice(0) ?? []) parentOf.delete(child);
  if (element.firstChild) record(element, element.firstChild, null);
}
