/** The workbench's views, in the order of their tabs, keys and exported pictures. */
export const VIEW_TABS = [
  {
    id: 'cluster',
    title: 'Cluster',
    // This view keeps the sandbox's caption.
    description: null,
  },
  {
    id: 'log',
    title: 'Log',
    description: 'Redo records left of the green line are durable.',
  },
  {
    id: 'spacetime',
    title: 'Space-time',
    description: 'Time runs to the right. Slanted lines are messages.',
  },
  {
    id: 'metrics',
    title: 'Metrics',
    description: 'Commits, copies and replicas over simulated time.',
  },
  {
    id: 'compare',
    title: 'Compare',
    description: 'One write, on Aurora and on mirrored MySQL.',
  },
  {
    id: 'lab',
    title: 'Lab',
    description: 'Each experiment sums up many simulated runs.',
  },
] as const;

export type ViewTab = (typeof VIEW_TABS)[number]['id'];

export const isViewTab = (id: unknown): id is ViewTab => VIEW_TABS.some((view) => view.id === id);

export const viewName = (view: ViewTab): string | undefined =>
  VIEW_TABS.find(({ id }) => id === view)?.title;
