import type { HostId } from '../volume/topology.ts';
import { groupOfSegment } from './format.ts';
import type { NarrationLookups, NarrationRefs } from './narration-line.ts';

const unique = <T>(items: readonly T[]): readonly T[] => [...new Set(items)];

/**
 * Adds the references that are implied by those a narrator listed: each segment's storage node and
 * protection group, and each page's protection group.
 */
export function expandNarrationRefs(
  partial: Partial<NarrationRefs>,
  lookups: NarrationLookups,
): NarrationRefs {
  const segments = unique(partial.segments ?? []);
  const pages = unique(partial.pages ?? []);
  return {
    segments,
    pages,
    hosts: unique<HostId>([...(partial.hosts ?? []), ...segments.map(lookups.hostOf)]),
    groups: unique([
      ...(partial.groups ?? []),
      ...segments.map(groupOfSegment),
      ...pages.map(lookups.groupOf),
    ]),
    lsns: partial.lsns ?? [],
    txns: unique(partial.txns ?? []),
    instances: unique(partial.instances ?? []),
  };
}
