import { useContext, useLayoutEffect, useMemo } from 'react';
import { SandboxPageContext } from '../../questions/sandbox-context.ts';
import { AccountSection, followAccount } from '../../sandbox/account/account-section.ts';
import { Mounted } from '../../screen/mounted.tsx';

export function AccountPanel() {
  const page = useContext(SandboxPageContext)();
  const section = useMemo(() => new AccountSection(page), [page]);
  useLayoutEffect(() => followAccount(page, section.render), [page, section]);
  return <Mounted element={section.root} />;
}
