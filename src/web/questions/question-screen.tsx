import { domScreen } from '../screen/dom-screen.tsx';
import { QuestionPage } from './question-page.ts';

export const QuestionScreen = domScreen(
  (page, shell) => new QuestionPage(document.body, page, shell),
);
