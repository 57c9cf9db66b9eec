/** Controls that open on a click. They use react-aria-components, which is as large as the rest of a lesson's page. */
export { MenuList } from './MenuList.tsx'
export { PopupDialog } from './PopupDialog.tsx'
