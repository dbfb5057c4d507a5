import { domScreen } from '../screen/dom-screen.tsx';
import { IncidentListPage } from './incident-list.ts';

export const IncidentListScreen = domScreen((_page, shell) => new IncidentListPage(shell));
