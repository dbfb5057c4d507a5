import { useEffect } from 'react';
import { useAppState } from '../../kit/hooks/page.ts';
import { AccountProgress } from '../../sandbox/account/account-progress.tsx';
import { AccountSection } from '../../sandbox/account/account-section.tsx';

export function AccountPanel() {
  const tab = useAppState((state) => state.tab);
  useEffect(() => {
    if (tab === 'cluster') return;
    // The view's controls have shortened the list, which must not hide the current entry.
    const request = requestAnimationFrame(() =>
      document
        .querySelector('[data-account-panel] li:has([aria-current])')
        ?.scrollIntoView({ block: 'nearest' }),
    );
    return () => cancelAnimationFrame(request);
  }, [tab]);
  return (
    <AccountSection data-account-panel>
      <AccountProgress />
    </AccountSection>
  );
}
