import { useContext, useLayoutEffect, useMemo } from 'react';
import { AccountSection, followAccount } from '../../landing/account/account-section.ts';
import { LandingPageContext } from '../../questions/landing-context.ts';
import { Mounted } from '../../screen/mounted.tsx';

export function AccountPanel() {
  const page = useContext(LandingPageContext)();
  const section = useMemo(() => new AccountSection(page), [page]);
  useLayoutEffect(() => followAccount(page, section.render), [page, section]);
  return <Mounted element={section.root} />;
}
