import { createContext, useContext } from 'react'

type RunCommand = (id: string) => void

export const CommandContext = createContext<RunCommand>(() => {})

/** Runs a command by its id, as its key would. */
export const useCommand = (): RunCommand => useContext(CommandContext)
