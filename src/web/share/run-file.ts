import type { AppServices } from '../../app/app.ts';
import { parseScenarioFile, serializeScenarioFile } from '../../scenario/files/file.ts';
import type { Position } from '../../sim/engine/time.ts';
import type { PageServices } from '../kit/hooks/page.ts';
import { downloadText } from './export/download.ts';

/** Downloads the current run as a JSON scenario file, which opens at `at` or else at its start. */
export function downloadRunFile(
  { player, store }: Pick<AppServices, 'player' | 'store'>,
  at: Position | null = null,
): void {
  const run = player.run();
  const name = `${run.scenario.id}-${run.seed}.json`;
  const { tab, labQuery, toast } = store.getState();
  const viewState = { at, rateUs: null, page: null };
  const file = serializeScenarioFile(run, tab === 'lab' ? labQuery : '', viewState);
  downloadText(name, file, 'application/json');
  const parsed = parseScenarioFile(file);
  if (!parsed.ok)
    toast(`The file was saved, but Redoscope will not be able to open it. ${parsed.problem}`, {
      tone: 'problem',
    });
}

/** Shows the file picker and opens the chosen file. */
export function promptOpenFile(page: Pick<PageServices, 'openFiles'>): void {
  const chooser = document.createElement('input');
  chooser.type = 'file';
  chooser.accept =
    '.json,.html,.jsonl,.sql,.csv,.tsv,.tab,.mmd,.md,.log,.url,.svg,.txt,application/json,text/html';
  chooser.addEventListener('change', () => void page.openFiles([...(chooser.files ?? [])]));
  chooser.click();
}
