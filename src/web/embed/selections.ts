import type { EntityRef } from '../../app/store/app-store.ts';
import { emitEmbedEvent } from './parent-messaging.ts';

let selected = '';

/** Tells the parent page what the reader has selected. */
export function reportSelection({ kind, id }: EntityRef): void {
  if (selected === `${kind} ${id}`) return;
  selected = `${kind} ${id}`;
  emitEmbedEvent('select', { kind, id });
}

export function listenForSelections(): void {
  // Listen for clicks as well, because some browsers do not focus a button when it is clicked.
  for (const eventType of ['focusin', 'click'])
    document.body.addEventListener(eventType, ({ target }) => {
      const { kind, target: id } = (target as HTMLElement).dataset;
      if (kind && id) reportSelection({ kind: kind as EntityRef['kind'], id });
    });
}
