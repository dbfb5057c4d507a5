import type { SandboxController } from '../../app/sandbox/sandbox-controller.ts';
import { parseOpened } from '../../app/store/parse-opened.ts';
import type { RunRoute } from '../../app/url/route.ts';

/** Shows a link's protection group, opened machine and selected record. Its run must be open. */
export function showLinkView(link: RunRoute, sandbox: SandboxController): void {
  const { pg, open } = link.ui;
  const group = typeof pg === 'number' ? pg : null;
  sandbox.setDisplayOptions({ isPresenting: false, group, opened: parseOpened(open) });
  sandbox.playing.recordSelection.restore(link);
}

/** Returns the link with the run, the moment and the choices that the sandbox now shows. */
export function withShownView(link: RunRoute, { playing, choices }: SandboxController): RunRoute {
  const { player, stepSelection, recordSelection } = playing;
  const { record: _record, pg: _pg, ...ui } = link.ui;
  return {
    ...link,
    run: player.run(),
    at: player.position(),
    step: stepSelection.getState(),
    ui: { ...ui, ...choices.linkUi, ...recordSelection.linkUi() },
  };
}
