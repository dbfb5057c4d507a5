import type { ClusterView, GroupView } from '../../../sim/aurora/view/view.ts';

/**
 * Aliases for types that are defined in layers that scene code may not import. They are derived
 * from the view types instead.
 */
export type Lsn = GroupView['pgcl'];
export type Micros = ClusterView['timeUs'];
