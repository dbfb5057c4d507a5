import { useAppState } from '../hooks/page.ts';
import { lazyComponent } from '../kit/lazy-component.tsx';

const LazyActionMenu = lazyComponent(
  async () => (await import('./action-menu.tsx')).ActionMenuPopup,
);

/** The menu of what is pointed at; its code comes when it is first asked for. */
export function ActionMenu() {
  const subject = useAppState((state) => state.menu);
  return subject ? (
    <LazyActionMenu key={`${subject.kind} ${subject.id}`} subject={subject} />
  ) : null;
}
