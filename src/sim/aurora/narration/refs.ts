import type { AuroraNote } from '../notes/notes.ts';
import type { HostId } from '../volume/topology.ts';
import { groupOfSegment } from './format.ts';
import { type NarrationLookups, type NarrationRefs, singleLsnRange } from './narration-line.ts';

const unique = <T>(items: readonly T[]): readonly T[] => [...new Set(items)];

/** Returns the entities that a note names in the fields that many types of note share. */
export const refsOfNote = (note: AuroraNote): Partial<NarrationRefs> => ({
  ...('segment' in note && { segments: [note.segment] }),
  ...('host' in note && { hosts: [note.host] }),
  ...('group' in note && { groups: [note.group] }),
  ...('page' in note && { pages: [note.page] }),
  ...('txn' in note && { txns: [note.txn] }),
  ...('lsn' in note && { lsns: [singleLsnRange(note.lsn)] }),
  ...('instance' in note && note.instance && { instances: [note.instance] }),
  ...('replica' in note && { instances: [note.replica] }),
});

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
