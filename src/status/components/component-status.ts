/** A sign beside the words: each is drawn by its name. */
type StatusIcon =
  | 'cross'
  | 'ban'
  | 'wrench'
  | 'catching'
  | 'unlink'
  | 'hourglass'
  | 'drop'
  | 'copy'
  | 'question'
  | 'warning';

/** How a thing stands: of all that is true of it, what counts most. */
export interface ComponentStatus<Name extends string = string> {
  readonly name: Name;
  /** null for what is as it should be. */
  readonly icon: StatusIcon | null;
  readonly tone: 'well' | 'warn' | 'fail';
  /** The status label, which is the same on every screen. */
  readonly label: string;
}

type StatusDefinition = readonly [
  sign: StatusIcon | null,
  tone: ComponentStatus['tone'],
  expert: string,
];

/** Builds a table of conditions, keyed by name. */
export function defineStatusTable<Name extends string>(
  definitions: Readonly<Record<Name, StatusDefinition>>,
): { readonly [N in Name]: ComponentStatus<N> } {
  const entries = Object.entries<StatusDefinition>(definitions).map(
    ([name, [icon, tone, label]]) => [name, { name, icon, tone, label }],
  );
  return Object.fromEntries(entries);
}
