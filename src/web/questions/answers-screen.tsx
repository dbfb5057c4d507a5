import { domScreen } from '../screen/dom-screen.tsx';
import { AnswersCard } from './answers-card.ts';

export const AnswersScreen = domScreen(
  (page, shell) => new AnswersCard(document.body, page, shell),
);
