import { formatCount } from '../../../../text/format.ts';
import { formatDuration } from '../../../../text/time.ts';
import type { NoteOf } from '../../notes/notes.ts';
import type { NarrationContext, NarrationGlyph, NoteDescription } from '../narration-line.ts';
import { PUBLISHED_RULES } from '../rules.ts';

type WriterPatchNote = NoteOf<'writer-patch'>;

function patchStateText({
  state,
  sessions,
  held,
  tookUs,
}: WriterPatchNote): [NarrationGlyph, phrase: string, why: string] {
  switch (state) {
    case 'waiting':
      return [
        'setting',
        `waits to patch: ${formatCount(sessions, 'transaction')} still open`,
        'An idle session can be preserved across a patch, but an open transaction cannot.',
      ];
    case 'given up':
      return [
        'fail',
        `is not patched: transactions stayed open for ${formatDuration(tookUs)}`,
        'The patch timed out. Aurora would now fall back to a normal restart, which drops connections.',
      ];
    case 'restarting':
      return [
        'setting',
        `saves ${formatCount(sessions, 'session')} and restarts for its patch`,
        'No transaction is open. Clients stay connected, and their new statements wait.',
      ];
    case 'done':
      return [
        'heal',
        `is patched after ${formatDuration(tookUs)}, with ${formatCount(sessions, 'session')} preserved`,
        `${formatCount(held, 'statement')} waited for the engine to restart.`,
      ];
    case 'abandoned':
      return [
        'fail',
        'aborts its patch: its sessions are lost',
        'It crashed or was replaced. Statements that were waiting for the patch did not run.',
      ];
  }
}

export function describeWriterPatch(
  patch: WriterPatchNote,
  { nameOf }: NarrationContext,
): NoteDescription {
  const [glyph, phrase, why] = patchStateText(patch);
  const sentence = `${nameOf(patch.instance)} ${phrase}`;
  return { glyph, sentence, why, rule: PUBLISHED_RULES.zeroDowntime };
}
