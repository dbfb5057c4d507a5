/**
 * The status of a single component: a name, an icon, a tone and a label that every screen shares.
 *
 * `nodes.ts`, `segments.ts`, `zones.ts` and `services.ts` each define a table of statuses with
 * `defineStatusTable`, and a function that picks the most important one from a `ClusterView`.
 * `groups.ts` summarizes the health of protection groups.
 */

type StatusIcon =
  | 'cross'
  | 'ban'
  | 'wrench'
  // A circular arrow, for a component that is starting or catching up. Do not rename it: the
  // console API's `displayList()` returns it as part of an item's ID.
  | 'catching'
  | 'unlink'
  | 'hourglass'
  | 'drop'
  | 'copy'
  | 'question'
  | 'warning';

/** The status of a component. If several statuses apply, this is the most important one. */
export interface ComponentStatus<Name extends string = string> {
  readonly name: Name;
  /** Null for a healthy component. */
  readonly icon: StatusIcon | null;
  readonly tone: 'healthy' | 'warn' | 'fail';
  /** The status label, which is the same on every screen. */
  readonly label: string;
}

type StatusDefinition = readonly [
  icon: StatusIcon | null,
  tone: ComponentStatus['tone'],
  label: string,
];

export function defineStatusTable<Name extends string>(
  definitions: Readonly<Record<Name, StatusDefinition>>,
): { readonly [N in Name]: ComponentStatus<N> } {
  const entries = Object.entries<StatusDefinition>(definitions).map(
    ([name, [icon, tone, label]]) => [name, { name, icon, tone, label }],
  );
  return Object.fromEntries(entries);
}
