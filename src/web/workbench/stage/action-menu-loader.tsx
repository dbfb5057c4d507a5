import { useApp } from '../hooks/page.ts';
import { loadedLater } from '../kit/later.tsx';

const Menu = loadedLater(async () => (await import('./action-menu.tsx')).OpenActionMenu);

/** The menu of what is pointed at; its code comes when it is first asked for. */
export function ActionMenu() {
  const subject = useApp((state) => state.menu);
  return subject ? <Menu key={`${subject.kind} ${subject.id}`} subject={subject} /> : null;
}
