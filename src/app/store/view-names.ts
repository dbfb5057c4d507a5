import { VIEW_TABS, type ViewTab } from './views.ts';

/** The views without a tab, as the menu, Contents and Search offer them. Exports keep their titles. */
export const FURTHER_VIEWS = [
  { id: 'fleet', title: 'Larger volumes' },
  { id: 'lab', title: 'The Lab' },
] as const;

export const MAIN_VIEWS = VIEW_TABS.filter(({ id }) =>
  FURTHER_VIEWS.every((view) => view.id !== id),
);

export const viewName = (view: ViewTab): string | undefined =>
  [...MAIN_VIEWS, ...FURTHER_VIEWS].find(({ id }) => id === view)?.title;
