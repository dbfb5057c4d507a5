import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { buildStandalonePage } from '../../../scenario/files/file.ts';
import { err, ok, type Result } from '../../../sim/engine/result.ts';
import { type Exported, savedExport } from '../export.ts';
import { inputFrom } from '../input.ts';
import type { CliCommand } from '../program.ts';
import { pageFolder } from './page-folder.ts';

/** Puts a run into the page that plays one alone, as the page itself does. */
export function htmlCommand(
  command: Extract<CliCommand, { readonly name: 'html' }>,
): Result<Exported> {
  const { input, seed, at, out } = command;
  const opened = inputFrom(input);
  if (!opened.ok) return opened;
  const { run, remarks, ...viewState } = opened.value;
  const empty = emptyPage();
  if (!empty.ok) return empty;
  const sown = { ...run, seed: seed ?? run.seed };
  const page = buildStandalonePage(empty.value, sown, { ...viewState, at: at ?? viewState.at });
  if (!page.ok) return page;
  return savedExport({ file: page.value, remarks }, out);
}

function emptyPage(): Result<string> {
  const folder = pageFolder();
  if (!folder.ok) return folder;
  try {
    return ok(readFileSync(join(folder.value, 'standalone.html'), 'utf8'));
  } catch {
    return err('The build is out of date. In the checkout, run: npm run build');
  }
}
