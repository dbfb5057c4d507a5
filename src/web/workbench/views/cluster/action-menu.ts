import { useEffect } from 'react';
import type { EntityRef } from '../../../../app/store/app-store.ts';
import { showView } from '../../../../app/store/covered-view.ts';
import type { ClusterView } from '../../../../sim/aurora/view/view.ts';
import { isMachineOrZone, machineItems } from '../../../frame/menu/machine-items.ts';
import { type MenuContent, type MenuItem, openMenu } from '../../../frame/menu/menu.tsx';
import { type PageServices, usePage } from '../../../kit/hooks/page.ts';
import { hasStatechart, menuActionsFor } from '../../actions/actions.ts';
import type { MenuAction } from '../../actions/power-action.ts';
import { runMenuAction } from '../../hooks/use-run-action.ts';

function toolItems(
  { store, commands, headerActions }: PageServices,
  subject: EntityRef,
): readonly MenuItem[] {
  const { select, requestChart } = store.getState();
  const showChart = (): void => {
    requestChart(subject);
    headerActions.inspect(subject);
  };
  const copyLink = (): void => {
    select(subject);
    void commands.find(({ id }) => id === 'copy-link')?.run();
  };
  return [
    ...(hasStatechart(subject) ? [{ label: 'Show statechart', run: showChart }] : []),
    { label: 'Copy a link to it', run: copyLink },
  ];
}

function contentOf(page: PageServices, subject: EntityRef, view: ClusterView): MenuContent {
  const { inspect } = page.headerActions;
  const { screen, setOpened } = page.store.getState();
  const toItem = (action: MenuAction): MenuItem => {
    const { label, description, disabledReason } = action;
    return { label, description, disabledReason, run: () => runMenuAction(page, action) };
  };
  const tools = screen.kind === 'first' ? [] : toolItems(page, subject);
  if (!isMachineOrZone(subject)) {
    const actions = menuActionsFor(view, subject).map(toItem);
    return {
      items: [...actions, { label: 'Inspect', run: () => inspect(subject) }, ...tools],
      more: [],
    };
  }
  const lookInside = (id: string): void => {
    showView(page.store, page.director, 'cluster');
    setOpened({ id });
  };
  const { items, more } = machineItems(view, subject, { act: page.act, lookInside, inspect });
  return { items, more: [...more, ...tools] };
}

/** Shows the picture's menu for the store's subject, with the items that only the tools can offer. */
export function ActionMenuPopup({ subject }: { readonly subject: EntityRef }): null {
  const page = usePage();
  useEffect(() => {
    const menu = openMenu(page.player, subject, (view) => contentOf(page, subject, view));
    const onClosed = (): void => page.store.getState().openMenu(null);
    menu.closed.addEventListener('abort', onClosed);
    return () => {
      menu.closed.removeEventListener('abort', onClosed);
      menu.close();
    };
  }, [page, subject]);
  return null;
}
