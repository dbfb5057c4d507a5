/** The ways to look at a run, in the order of their tabs and keys. */
export const VIEWS = [
  {
    id: 'cluster',
    title: 'Cluster',
    says: 'Three Availability Zones. Instances on top, storage nodes below.',
  },
  {
    id: 'log',
    title: 'Log',
    says: 'Each ruler is one copy’s log, earlier to later. Left of the green line all is safe.',
  },
  {
    id: 'spacetime',
    title: 'Space-time',
    says: 'Time runs to the right. Each slanted line is one message, each sail a round trip.',
  },
  {
    id: 'fleet',
    title: 'Fleet',
    says: 'Each hexagon is 10 GB; its sectors are six copies.',
  },
  {
    id: 'metrics',
    title: 'Metrics',
    says: 'Charts on one axis of time: what commits wait for, and what they cost.',
  },
  {
    id: 'compare',
    title: 'Compare',
    says: 'One write on one clock: above Aurora, below MySQL mirrored over EBS.',
  },
  {
    id: 'lab',
    title: 'Lab',
    says: 'One run shows what happened once. Here many runs answer together.',
  },
] as const;

export type ViewTab = (typeof VIEWS)[number]['id'];

export const isViewTab = (id: unknown): id is ViewTab => VIEWS.some((view) => view.id === id);
