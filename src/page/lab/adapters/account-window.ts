import type { AccountWindow } from '../../../runtime/webcontainer/account.ts'

const KEY = 'faultline:webcontainer-sign-in'

/** This window, as the sign-in to a WebContainer account uses it. */
export const ownWindow = (): AccountWindow => ({
  get href() {
    return location.href
  },
  replace: (href) => history.replaceState(null, '', href),
  open: (href) => window.open(href, '_blank', 'popup,width=620,height=600') !== null,
  leave(words) {
    document.body.textContent = words
    window.close()
  },
  get isForSignIn() {
    return sessionStorage.getItem(KEY) !== null
  },
  set isForSignIn(value) {
    if (value) sessionStorage.setItem(KEY, 'yes')
    else sessionStorage.removeItem(KEY)
  },
})
