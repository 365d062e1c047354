" Continuation lines of a clause are indented, except for the further heads of a rule.

if exists('b:did_indent')
  finish
endif
let b:did_indent = 1

setlocal indentexpr=DedalusIndent(v:lnum)
setlocal indentkeys=!^F,o,O,0/
let b:undo_indent = 'setlocal indentexpr< indentkeys<'

if exists('*DedalusIndent')
  finish
endif

" The text of a line without strings and comments.
function! s:code(line) abort
  let text = substitute(getline(a:line), '"\%(\\.\|[^"\\]\)*"', '""', 'g')
  let text = substitute(text, '/\*.\{-}\*/', '', 'g')
  return substitute(text, '\s*\%(//.*\)\?$', '', '')
endfunction

" Whether the clause that continues after a line consists of complete heads so far.
function! s:after_head(line) abort
  let [text, line] = ['', a:line]
  while line > 0 && text !~# ';\|:-'
    let [text, line] = [s:code(line) . ' ' . text, line - 1]
  endwhile
  let text = substitute(text, '.*;', '', '')
  return text =~# ',\s*$' && count(text, '(') == count(text, ')')
        \ && text !~# ':-\|^\s*\%(stable\|persistent\|ghost\|queue\|relation\|transient\|role\)\s\+\h'
endfunction

function! DedalusIndent(line) abort
  if getline(a:line) =~# '^\s*//'
    return -1 " a comment may go on with one behind a clause, below it
  endif
  let above = prevnonblank(a:line - 1)
  while above > 0 && s:code(above) =~# '^\s*$'
    let above = prevnonblank(above - 1)
  endwhile
  if above == 0 || s:code(above) =~# ';$' || s:after_head(above)
    return 0
  endif
  return indent(above) > 0 ? indent(above) : shiftwidth()
endfunction
