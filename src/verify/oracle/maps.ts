/** Stores a value and returns it. `map.get(key) ?? insert(map, key, value)` creates no closure. */
export function insert<K, V>(map: Map<K, V>, key: K, value: NoInfer<V>): V {
  map.set(key, value);
  return value;
}

export function raiseTo<K>(maximums: Map<K, number>, key: K, value: number): void {
  maximums.set(key, Math.max(value, maximums.get(key) ?? 0));
}
