import { NODES } from '../../../analysis/edited-log/edited-log.ts';
import {
  addRecord,
  setGroupCount,
  toggleCopy,
  toggleEnd,
} from '../../../analysis/edited-log/edits.ts';
import type { AppServices } from '../../../app/app.ts';
import { createProblemRenderer } from '../../../graphics/scene/log/problem-renderer.ts';
import { estimateTextWidth } from '../../../graphics/scene/measure.testkit.ts';
import { logContent } from '../../../lessons/edited-log/log-content.ts';
import { editedLogModel } from '../../../lessons/edited-log/log-picture.ts';

const VIEWPORT = { widthPx: 1_440, heightPx: 440, measure: estimateTextWidth } as const;
const STILL = { theme: 'light', shownUs: 0, rateUs: 1, reducedMotion: true } as const;

/** Stands in for the screen of an edited log, and adds its controls to `controls`. */
export function renderLog(
  { director, lessons, store }: AppServices,
  controls: Map<string, () => unknown>,
) {
  const editor = lessons.log.editor()!;
  const content = logContent(editor.state());
  const { log, silent, asked, step } = content.state;
  const { lsn } = log.records[Math.floor(log.records.length / 2)]!;
  for (const node of NODES)
    controls.set(`${node} has ${lsn}`, () => editor.edit(toggleCopy(log, lsn, node)));
  if (step > 0) {
    controls.set('Next step', () => director.move(1));
    controls.set('Previous step', () => director.move(-1));
  } else {
    controls.set(`${lsn} ends a mini-transaction`, () => editor.edit(toggleEnd(log, lsn)));
    controls.set('Contents', () => store.getState().openCourse());
    controls.set('Add a record', () => editor.edit(addRecord(log)));
    const groupCount = (log.groupNumbers.length % 3) + 1;
    controls.set('Protection groups', () => editor.edit(setGroupCount(log, groupCount)));
    controls.set('Crash the writer', () => editor.setCrashed(!silent));
    controls.set('Hide the answers', () => editor.ask(asked ? null : 'VDL'));
  }
  for (const node of silent ? NODES : [])
    controls.set(`${node} replies`, () => editor.toggleReply({ group: 0, node }));
  if (content.shows === null) controls.set('Answer', () => editor.choose(1));
  const { headline, detail } = content.caption;
  const picture = createProblemRenderer(VIEWPORT)(editedLogModel(content, true), STILL).scene
    .actors;
  return { kind: 'log', place: store.getState().lesson, headline, detail, picture } as const;
}
