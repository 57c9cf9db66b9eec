import { addImage, makePackage } from './package/make.ts'

/** Makes the package faultline without its page, in the given folder. `faultline build --autograder` runs this. */
if (import.meta.main) addImage(await makePackage(process.argv[2]!))
