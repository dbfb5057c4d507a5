import { useContext, useEffect, useLayoutEffect, useMemo } from 'react';
import { useAppState } from '../../kit/hooks/page.ts';
import { SandboxPageContext } from '../../questions/sandbox-context.ts';
import { AccountSection, followAccount } from '../../sandbox/account/account-section.ts';
import { Mounted } from '../../screen/mounted.tsx';

export function AccountPanel() {
  const page = useContext(SandboxPageContext)();
  const section = useMemo(() => new AccountSection(page), [page]);
  useLayoutEffect(() => {
    const unfollow = followAccount(page, section.render);
    return () => {
      unfollow();
      section.withdrawCaveats();
    };
  }, [page, section]);
  const tab = useAppState((state) => state.tab);
  useEffect(() => {
    if (tab === 'cluster') return;
    // The view's controls have shortened the list, which must not hide the current entry.
    const request = requestAnimationFrame(() =>
      section.root.querySelector('li:has([aria-current])')?.scrollIntoView({ block: 'nearest' }),
    );
    return () => cancelAnimationFrame(request);
  }, [section, tab]);
  return <Mounted element={section.root} />;
}
