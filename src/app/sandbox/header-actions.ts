import type { DatabaseSize } from '../run/database-size.ts';
import type { EntityRef } from '../store/app-store.ts';

/** Callbacks through which a screen opens other parts of the app. */
export interface HeaderActions {
  share(): void;
  /** Adds the tools, at the given view if there is one. Without a view, it removes tools that are shown. */
  openTools(view?: 'lab' | 'compare'): void;
  openLink(fragment: string): void;
  /** Switches the sandbox to the cluster of that size. */
  openSize(size: DatabaseSize): void;
  /** Opens the contents. */
  openQuestions(): void;
  /** Opens the story's next part or the depth after the reader's write, or Compare with both replicas. */
  leadTo(target: 'next' | 'depth' | 'replicas'): void;
  openMenu(subject: EntityRef): void;
  /** Shows the tools, with an entity selected in the Inspect panel. */
  inspect(subject: EntityRef): void;
}
