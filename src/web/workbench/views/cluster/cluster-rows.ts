import type { ClusterView } from '../../../../sim/aurora/view/view.ts';
import { nodeStatusWithSegments } from '../../../../status/components/node-with-segments.ts';

/** Returns one row per storage node: its name, zone, status, segments and disk queue length. */
export function clusterTableRows(view: ClusterView): readonly (readonly (string | number)[])[] {
  const { groups, hosts } = view;
  const segments = new Map(
    groups.flatMap((group) => group.segments.map((each) => [each.id, each] as const)),
  );
  return hosts.map((host) => [
    host.id,
    host.az,
    nodeStatusWithSegments(view, host).label,
    host.segments
      .map((id) => {
        const segment = segments.get(id);
        return segment ? `Group ${segment.group} copy ${segment.member}: SCL ${segment.scl}` : id;
      })
      .join('; '),
    host.diskQueue,
  ]);
}
