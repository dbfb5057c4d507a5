import { isKeyBefore, type Key } from './ids.ts';

/**
 * An immutable sorted map, implemented as an AVL tree. Updates take O(log n) time and share the
 * unchanged nodes.
 */
export type SortedMap<K extends Key, V> = Node<K, V> | null;

interface Node<K extends Key, V> {
  readonly key: K;
  readonly value: V;
  readonly left: SortedMap<K, V>;
  readonly right: SortedMap<K, V>;
  readonly height: number;
}

/**
 * Compares numbers and strings on separate paths, like `isKeyBefore`, because a polymorphic
 * comparison is several times slower.
 */
const isSameKey = (a: Key, b: Key): boolean =>
  typeof a === 'number' && typeof b === 'number' ? a === b : String(a) === String(b);

/** Returns the value for a key, or undefined if the key is absent. O(log n). */
export function get<K extends Key, V>(map: SortedMap<K, V>, key: K): V | undefined {
  let node = map;
  while (node !== null) {
    if (isSameKey(node.key, key)) return node.value;
    node = isKeyBefore(key, node.key) ? node.left : node.right;
  }
  return undefined;
}

/** Returns a map with `key` set to `value`. O(log n). */
export function put<K extends Key, V>(map: SortedMap<K, V>, key: K, value: V): SortedMap<K, V> {
  if (map === null) return { key, value, left: null, right: null, height: 1 };
  const { left, right, height } = map;
  if (isSameKey(map.key, key)) return { key, value, left, right, height };
  const goesLeft = isKeyBefore(key, map.key);
  const oldChild = goesLeft ? left : right;
  const newChild = put(oldChild, key, value);
  const newLeft = goesLeft ? newChild : left;
  const newRight = goesLeft ? right : newChild;
  // The height is usually unchanged. Skipping the rebalance in that case avoids a slow memory read
  // of the other subtree.
  return heightOf(newChild) === heightOf(oldChild)
    ? { key: map.key, value: map.value, left: newLeft, right: newRight, height }
    : rebalance(map.key, map.value, newLeft, newRight);
}

/** Returns a map without `key`. The key does not have to be present. O(log n). */
export function remove<K extends Key, V>(map: SortedMap<K, V>, key: K): SortedMap<K, V> {
  if (map === null) return null;
  const { left, right } = map;
  if (!isSameKey(map.key, key)) {
    return isKeyBefore(key, map.key)
      ? rebalance(map.key, map.value, remove(left, key), right)
      : rebalance(map.key, map.value, left, remove(right, key));
  }
  if (left === null) return right;
  if (right === null) return left;
  const successor = minNode(right);
  return rebalance(successor.key, successor.value, left, remove(right, successor.key));
}

/** Returns the entry with the lowest key, or null if the map is empty. */
export function firstEntry<K extends Key, V>(map: SortedMap<K, V>): Node<K, V> | null {
  return map === null ? null : minNode(map);
}

/** Calls `visit` for every entry, in key order. */
export function forEachEntry<K extends Key, V>(
  map: SortedMap<K, V>,
  visit: (key: K, value: V) => void,
): void {
  if (map === null) return;
  forEachEntry(map.left, visit);
  visit(map.key, map.value);
  forEachEntry(map.right, visit);
}

/** Returns the values in key order. Unlike `forEachEntry`, this allocates an array. */
export function valuesOf<K extends Key, V>(map: SortedMap<K, V>): V[] {
  const values: V[] = [];
  forEachEntry(map, (_, value) => values.push(value));
  return values;
}

function minNode<K extends Key, V>(node: Node<K, V>): Node<K, V> {
  let found = node;
  while (found.left !== null) found = found.left;
  return found;
}

const heightOf = <K extends Key, V>(map: SortedMap<K, V>): number =>
  map === null ? 0 : map.height;

function createNode<K extends Key, V>(
  key: K,
  value: V,
  left: SortedMap<K, V>,
  right: SortedMap<K, V>,
): Node<K, V> {
  return { key, value, left, right, height: 1 + Math.max(heightOf(left), heightOf(right)) };
}

function rebalance<K extends Key, V>(
  key: K,
  value: V,
  left: SortedMap<K, V>,
  right: SortedMap<K, V>,
): Node<K, V> {
  if (left !== null && left.height > heightOf(right) + 1) {
    const inner = left.right;
    if (inner === null || heightOf(left.left) >= inner.height)
      return createNode(left.key, left.value, left.left, createNode(key, value, inner, right));
    const lower = createNode(left.key, left.value, left.left, inner.left);
    return createNode(inner.key, inner.value, lower, createNode(key, value, inner.right, right));
  }
  if (right !== null && right.height > heightOf(left) + 1) {
    const inner = right.left;
    if (inner === null || heightOf(right.right) >= inner.height)
      return createNode(right.key, right.value, createNode(key, value, left, inner), right.right);
    const upper = createNode(right.key, right.value, inner.right, right.right);
    return createNode(inner.key, inner.value, createNode(key, value, left, inner.left), upper);
  }
  return createNode(key, value, left, right);
}
