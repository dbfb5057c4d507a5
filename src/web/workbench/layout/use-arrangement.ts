import { useContext, useLayoutEffect } from 'react';
import { DEFAULT_PANEL_PERCENT } from '../../../app/store/storage.ts';
import { useAppState } from '../../kit/hooks/page.ts';
import { SandboxPageContext } from '../../questions/sandbox-context.ts';
import { useLayoutMode } from '../hooks/use-layout-mode.ts';
import { useOpenPanel } from '../hooks/use-panel.ts';

/** Gives the first screen the attributes by which `tools.module.css` makes space for the panels. */
export function useArrangement(isStepping: boolean, isPresented: boolean): void {
  const { root } = useContext(SandboxPageContext)();
  const mode = useLayoutMode();
  const panel = useOpenPanel();
  const percent = useAppState((state) => state.settings.panel.size);
  useLayoutEffect(() => {
    const data = {
      tools: true,
      arrangement: isPresented ? 'presented' : !isStepping && mode,
      panel: !isPresented && !isStepping && panel,
    };
    for (const [name, value] of Object.entries(data)) if (value) root.dataset[name] = String(value);
    root.style.setProperty('--column-extra', `${percent - DEFAULT_PANEL_PERCENT}vw`);
    return () => {
      for (const name of Object.keys(data)) delete root.dataset[name];
    };
  }, [root, mode, panel, percent, isStepping, isPresented]);
}
