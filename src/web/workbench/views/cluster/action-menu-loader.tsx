import { useAppState } from '../../../kit/hooks/page.ts';
import { lazyComponent } from '../../../kit/lazy-component.tsx';

const LazyActionMenu = lazyComponent(
  async () => (await import('./action-menu.ts')).ActionMenuPopup,
);

/** Renders the action menu while it is open. The menu's code loads on first use. */
export function ActionMenu() {
  const subject = useAppState((state) => state.menu);
  return subject ? (
    <LazyActionMenu key={`${subject.kind} ${subject.id}`} subject={subject} />
  ) : null;
}
