/** The workbench's views, in the order of their keys and exported pictures. The header has tabs for five. */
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
    id: 'fleet',
    title: 'Fleet',
    description: 'Each hexagon is 10 GB, copied to six nodes.',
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
