import type { ClusterSource, Opened } from '../options.ts';

/** What an opened storage node or instance shows. */
export interface Interior {
  readonly kind: 'node' | 'instance';
}

/** Returns null if the cluster has no such machine. */
export function deriveInterior({ view }: ClusterSource, { id }: Opened): Interior | null {
  if (view.hosts.some((host) => host.id === id)) return { kind: 'node' };
  return view.instances.some((instance) => instance.id === id) ? { kind: 'instance' } : null;
}
