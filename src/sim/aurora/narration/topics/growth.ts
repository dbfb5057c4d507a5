import { formatCount, formatList } from '../../../../text/format.ts';
import type { VolumeGrowthNote } from '../../notes/notes-growth.ts';
import { groupLabel } from '../format.ts';
import type { NoteNarrators } from '../narration-line.ts';
import { PUBLISHED_RULES } from '../rules.ts';

export const GROWTH_NARRATORS: NoteNarrators<VolumeGrowthNote['type']> = {
  'growth-asked': ({ group, by }, { nameOf }) => ({
    glyph: 'wait',
    sentence: `${by === null ? 'The user' : nameOf(by)} requests a new protection group, number ${group}`,
    why:
      by === null
        ? 'A volume can grow before it is full.'
        : 'A page split or a new table needs a free page, and none is left. The statement waits.',
    rule: PUBLISHED_RULES.growth,
  }),
  'growth-placed': ({ group, hosts }) => ({
    glyph: 'node',
    sentence: `Control plane places ${groupLabel(group)} on ${formatList(hosts)}`,
    why: 'It picks two storage nodes in each AZ, preferring those with the fewest copies.',
    rule: PUBLISHED_RULES.placement,
    refs: { groups: [group], hosts },
  }),
  'growth-refused': ({ groups, limit }) => ({
    glyph: 'fail',
    sentence: `Control plane refuses to grow the volume beyond ${formatCount(limit, 'protection group')}`,
    why: `The volume has ${formatCount(groups, 'protection group')}, the maximum in this scenario.`,
    rule: PUBLISHED_RULES.growth,
  }),
  'group-founded': ({ group, epoch, segments }) => ({
    glyph: 'heal',
    sentence: `Group ${group} is created with ${formatCount(segments, 'copy', 'copies')}, in geometry epoch ${epoch}`,
    why: 'The volume’s metadata now lists it. Other copies learn the new epoch from their next request.',
    rule: PUBLISHED_RULES.geometry,
  }),
  'geometry-learnt': ({ instance, epoch, groups }, { nameOf }) => ({
    glyph: 'heal',
    sentence: `${nameOf(instance)} adopts geometry epoch ${epoch}, with ${formatCount(groups, 'protection group')}`,
    why: 'Existing pages do not move. Statements that were waiting for a free page continue.',
    rule: PUBLISHED_RULES.geometry,
  }),
};
