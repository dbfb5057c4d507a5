/** The workbench's views, in the order of their tabs and keyboard shortcuts. */
export const VIEW_TABS = [
  {
    id: 'cluster',
    title: 'Cluster',
    // The status line is this view's caption.
    description: null,
  },
  {
    id: 'log',
    title: 'Log',
    description:
      'Redo records left of the green line are durable.',
  },
  {
    id: 'spacetime',
    title: 'Space-time',
    description:
      'Time runs left to right. Each slanted line is a message, and each shaded triangle is a round trip.',
  },
  {
    id: 'fleet',
    title: 'Fleet',
    description: 'Each hexagon is a 10 GB protection group, and its six sectors are its segments.',
  },
  {
    id: 'metrics',
    title: 'Metrics',
    description:
      'These charts share one time axis. They show what commits wait for and what they cost.',
  },
  {
    id: 'compare',
    title: 'Compare',
    description: 'The same write runs on Aurora (top) and on MySQL mirrored over EBS (bottom).',
  },
  {
    id: 'lab',
    title: 'Lab',
    description: 'Each experiment runs the simulation many times and summarizes the results.',
  },
] as const;

export type ViewTab = (typeof VIEW_TABS)[number]['id'];

export const isViewTab = (id: unknown): id is ViewTab => VIEW_TABS.some((view) => view.id === id);
