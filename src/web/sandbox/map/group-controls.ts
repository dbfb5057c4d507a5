/** Lets the user pick a protection group: on the map, or from a list in an embed or a window too low for the map. */

import { hasTiles } from '../../../analysis/cluster/tiles/has-tiles.ts';
import type { SandboxScreen } from '../../../app/sandbox/sandbox-screen.ts';
import type { PictureHost } from '../../../graphics/host/picture-host.ts';
import { addTileGrid } from '../../../graphics/host/tile-grid.ts';
import type { ClusterTarget } from '../../../graphics/scene/cluster/display.ts';
import type { DrawnMap } from '../../../graphics/scene/cluster/map/layout.ts';
import { createMemo } from '../../../graphics/scene/drawing/memo.ts';
import type { PageShell } from '../page-shell.ts';
import { type GroupChoices, GroupPicker } from './group-picker.ts';
import { MapControls } from './map-controls.ts';

interface Page {
  readonly root: HTMLElement;
  readonly choices: GroupChoices;
  readonly bar: { readonly root: HTMLElement };
  readonly host: PictureHost<ClusterTarget>;
}

/** Pass no screen while the tools draw their own picture. */
export type ShowGroupControls = (screen?: SandboxScreen, map?: DrawnMap) => void;

export function createGroupControls(
  page: Page,
  { header, isEmbedded }: PageShell,
): ShowGroupControls {
  addTileGrid(page.host.buttons);
  const [controls, picker] = [
    new MapControls(page.choices),
    new GroupPicker(page.root, page.choices, isEmbedded),
  ];
  const listed = createMemo<void>();
  const needsList = ({ moment, model }: SandboxScreen, map?: DrawnMap): boolean =>
    isEmbedded
      ? moment.inspect(({ network }) => hasTiles(network.cluster.config))
      : !!model.map && !map;

  function showList({ moment, model }: SandboxScreen): void {
    picker.render(
      moment.view.groups.length,
      model.map?.defaultGroup ?? moment.group.id,
      model.map?.isOpen ? model.map.pickedGroup : null,
    );
    if (!picker.root.parentNode)
      header.root.insertBefore(
        picker.root,
        header.root.querySelector(':scope > :is([role=group], [data-questions])'),
      );
  }

  return (screen, map) => {
    controls.show(map, page.host.drawing);
    // A tour hides the bar, and has its own controls.
    const shown = screen && !page.bar.root.hidden && needsList(screen, map) ? screen : null;
    listed([shown], () => (shown ? showList(shown) : picker.root.remove()));
  };
}
