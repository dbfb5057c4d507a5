import type { EntityKind, EntityRef } from './app-store.ts';

const ENTITY_KINDS: readonly EntityKind[] = [
  ...(['node', 'instance', 'segment', 'group', 'record'] as const),
  ...(['transaction', 'zone', 'client', 'page', 'service'] as const),
];

/** A selection as links and stories write it: `node:B2`. */
export const formatSelection = ({ kind, id }: EntityRef): string => `${kind}:${id}`;

/** What such a text says; null for anything else. */
export function parseSelection(text: unknown): EntityRef | null {
  if (typeof text !== 'string') return null;
  const [name, id = ''] = text.split(':', 2);
  const kind = ENTITY_KINDS.find((each) => each === name);
  return kind && id !== '' ? { kind, id } : null;
}
