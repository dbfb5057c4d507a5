import { useContext } from 'react';
import { PageContext } from '../kit/hooks/page.ts';
import { useFollowed } from '../kit/hooks/use-followed.ts';
import { moduleOf } from './module-of.ts';
import type { ScreenModule } from './screen-modules.ts';

const SILENT = { subscribe: () => () => {} };

/** Names the screen that the navigation machine has open. Before the services exist, it is the sandbox. */
export function useScreenModule(): ScreenModule {
  const page = useContext(PageContext);
  return useFollowed([page?.store ?? SILENT, page?.questions ?? SILENT], () =>
    page ? moduleOf(page.store.getState().screen, page.questions.question !== null) : 'first',
  );
}
