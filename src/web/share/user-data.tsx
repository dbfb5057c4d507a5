/** Shows what an output carries of the user's, and keeps the link out of those that do not need it. */
import { type ReactNode, useMemo, useState } from 'react';
import type { LinkOptions } from '../../app/url/current-route.ts';
import { parseRoute } from '../../app/url/route.ts';
import {
  listRunUserData,
  listScreenUserData,
  listTourUserData,
} from '../../app/user-data/route-user-data.ts';
import { describeUserData } from '../../scenario/files/user-data.ts';
import type { Tour } from '../../scenario/tours/tour.ts';
import { usePage } from '../kit/hooks/page.ts';
import rowStyles from './form-rows.module.css';
import styles from './share.module.css';

function UserDataNote({ userData }: { readonly userData: readonly string[] }) {
  return userData.length > 0 ? (
    <p className={styles['includes']}>{describeUserData(userData)}</p>
  ) : null;
}

/** Reads the link itself, which may be shorter than the screen's or have other options. */
export function LinkUserData({ link }: { readonly link: string }) {
  const page = usePage();
  const userData = useMemo(() => {
    const route = parseRoute(link);
    return route ? listScreenUserData(page, route) : [];
  }, [page, link]);
  return <UserDataNote userData={userData} />;
}

export function TourUserData({ tour }: { readonly tour: Tour }) {
  return <UserDataNote userData={useMemo(() => listTourUserData(tour), [tour])} />;
}

export function ScreenUserData() {
  return <UserDataNote userData={listScreenUserData(usePage())} />;
}

/** A scenario file holds the run, without the link's title or word. */
export function RunUserData() {
  return <UserDataNote userData={listRunUserData(usePage())} />;
}

export interface ExportLink {
  /** Returns the link to put in the file, or null if it stays out. */
  link(): string | null;
  /** The box that adds the link. It is null if the link holds nothing of the user's. */
  readonly checkbox: ReactNode;
}

/** For a picture, video, table or report, which holds only what it shows unless the user adds the link. */
export function useExportLink(options: LinkOptions = {}): ExportLink {
  const page = usePage();
  const { links } = page;
  const findUserData = () =>
    describeUserData(listScreenUserData(page, links.currentRoute(options)));
  const includes = findUserData();
  // The choice applies only to what the user saw beside the box.
  const [accepted, accept] = useState('');
  return {
    link: () => (['', accepted].includes(findUserData()) ? links.currentLink(options) : null),
    checkbox: includes ? (
      <label className={`${rowStyles['checkbox']} ${styles['includes']}`}>
        <input
          type="checkbox"
          checked={accepted === includes}
          onChange={({ target }) => accept(target.checked ? includes : '')}
        />
        {`Add the link that reopens this run. ${includes}`}
      </label>
    ) : null,
  };
}
