import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { buildStandalonePage } from '../../../scenario/files/file.ts';
import { err, ok, type Result } from '../../../sim/engine/result.ts';
import { type ExportOutput, writeExportFile } from '../export.ts';
import { loadScenarioInput } from '../input.ts';
import type { CommandNamed } from '../program.ts';
import { describeRunFile } from '../user-data/exported-link.ts';
import { findDistFolder } from './dist-folder.ts';

/** Embeds a run in the standalone HTML player, in the same way as the web app's HTML export. */
export function executeHtmlCommand(command: CommandNamed<'html'>): Result<ExportOutput> {
  const { at, out } = command;
  const loaded = loadScenarioInput(command);
  if (!loaded.ok) return loaded;
  const { run, remarks, ...viewState } = loaded.value;
  const template = readStandaloneTemplate();
  if (!template.ok) return template;
  const page = buildStandalonePage(template.value, run, { ...viewState, at: at ?? viewState.at });
  if (!page.ok) return page;
  return writeExportFile(
    { file: page.value, remarks: [...remarks, ...describeRunFile('page', run)] },
    out,
  );
}

function readStandaloneTemplate(): Result<string> {
  const folder = findDistFolder();
  if (!folder.ok) return folder;
  try {
    return ok(readFileSync(join(folder.value, 'standalone.html'), 'utf8'));
  } catch {
    return err('The build is out of date. In the checkout, run: npm run build');
  }
}
