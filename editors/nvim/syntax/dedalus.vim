" Dedalus, the language of Molly. Works in Vim and Neovim.
" The groups follow the words of the language: what defines a relation, what reads one, and
" when a conclusion holds. What the tokens are is tested against the tool's own lexer.

if exists('b:current_syntax')
  finish
endif
let s:cpo = &cpo
set cpo&vim

" Names have dots and question marks, so \< and \> do not fit.
" A string that does not end on its line ends its clause, as it does for the tool.
let s:name = '\h[A-Za-z0-9_.?]*'
let s:stop = '[A-Za-z0-9_.?]\@!'
let s:open = '"\%(\\.\|[^"\\]\)*\\\?$'

function! s:match(group, pattern, options) abort
  execute 'syntax match' a:group '~' . a:pattern . '~' a:options
endfunction

" The text that begins a region has the first group, the text that ends it the second one.
function! s:region(group, first, start, last, ends, options) abort
  let ends = join(map(copy(a:ends), {_, e -> 'end=~' . e[0] . '~' . e[1]}))
  execute 'syntax region' a:group a:options 'matchgroup=' . a:first 'start=~' . a:start . '~ matchgroup=' . a:last ends
endfunction

syntax case match
syntax sync fromstart

" Of matches at the same place, the last one that is defined here wins.
syntax cluster dedalusComments contains=dedalusComment,dedalusSetting,dedalusLint,dedalusBlockComment
syntax cluster dedalusTerms contains=@dedalusComments,dedalusImplies,dedalusParenAlone,dedalusIllegal,dedalusNumber,dedalusString,dedalusVariable,dedalusWildcard,dedalusOperator,dedalusComparison,dedalusGroup,dedalusNotin,dedalusInclude,dedalusComma,dedalusOpenString,dedalusCount

call s:match('dedalusIllegal', '[^ \t\r\n]', '')
call s:match('dedalusNumber', '[0-9]\+', '')
call s:match('dedalusHead', s:name, '')
call s:match('dedalusVariable', s:name, 'contained')
call s:match('dedalusWildcard', '_' . s:stop, 'contained')
call s:match('dedalusRelation', s:name . '\ze[ \t]*(', 'contained')
call s:match('dedalusBuiltin', '\%(crash\|outage\|boot\|member\|now\|localtime\|paused\)\ze[ \t]*(', '')
call s:match('dedalusStableBuiltin', '\%(crash\|outage\|boot\|member\|now\|localtime\|paused\)' . s:stop, 'contained')
call s:match('dedalusInvariant', '\%(pre\|post\|never\|sometimes\)\ze[ \t]*(', '')
call s:match('dedalusAggregate', s:name . '\ze[ \t]*<[ \t]*' . s:name . '[ \t]*[>,]', 'contained')
call s:match('dedalusCount', 'count\ze[ \t]*<[ \t]*' . s:name . '\%([ \t]*,[ \t]*' . s:name . '\)*[ \t]*:-\@!', 'contained')
call s:match('dedalusOperator', '\.\.\|[][+*%/:.?@-]', '')
call s:match('dedalusComparison', '==\|!=\|<=\|>=\|<\|>', '')
call s:match('dedalusImplies', ':-', 'contained')
call s:match('dedalusParenAlone', '[()]', '')
call s:match('dedalusAssign', '=', 'contained')
call s:match('dedalusComma', ',', '')
call s:match('dedalusEnd', ';', '')
call s:match('dedalusOtherTime', '@[ \t]*-\?[ \t]*' . s:name, 'contains=dedalusTimingSign,dedalusVariable')
call s:match('dedalusTiming', '@[ \t]*\%(next\|async\)' . s:stop, 'contains=dedalusTimingSign')
call s:match('dedalusTimingSign', '[-@]', 'contained')
call s:match('dedalusOpenString', s:open, '')
call s:match('dedalusNotin', 'notin' . s:stop, '')
call s:match('dedalusInclude', 'include' . s:stop, '')
call s:match('dedalusMay', '\%(may\|fault\|delete\|observe\)\ze[ \t]\+\h', '')
call s:match('dedalusModifier', '\%(stable\|persistent\|ghost\)\ze[ \t]\+\h\|key\ze[ \t]*(\|synced[ \t]\+by\ze[ \t]', 'contained')
call s:match('dedalusDefault', 'default\ze\%([ \t]*[-0-9"]\|[ \t]\+\%((\|\%(synced\)\@!\h\)\)', 'contained skipwhite nextgroup=dedalusVariable')
call s:match('dedalusAt', 'at\ze[ \t]\+' . s:name . '\%([ \t\r]*\%([,;/]\|$\)\|[ \t]\+\%(synced[ \t]\+by\|default[ \t]\)\)', 'contained skipwhite nextgroup=dedalusVariable')
" The keyword or follows a complete premise. Elsewhere the word is a name.
let s:operand = '\%([)"]\|[A-Za-z0-9_.?]\%(\%([^A-Za-z0-9_.?]\|^\)\%(or\|notin\)\)\@<![ \t]\)'
call s:match('dedalusOr', '\%(' . s:operand . '[ \t]*\)\@<=or' . s:stop, 'contained')
call s:match('dedalusOr', '\%(\%(^\|>\)[ \t]*\)\@<=or\ze[ \t]\+[A-Za-z0-9_"(]', 'contained')
call s:match('dedalusTimer', '\%(' . s:operand . '[ \t]*\)\@<=\%(after\|every\)\ze[ \t]\+[-A-Za-z0-9_("]', 'contained')
call s:match('dedalusTimer', '\%(\%(^\|>\)[ \t]*\)\@<=\%(after\|every\)\ze[ \t]\+\w', 'contained')
call s:match('dedalusObject', 'as\%([ \t]\+\%(register\|lock\|counter\)' . s:stop . '\|\ze[ \t]\)\|per[ \t]\+key\|open\ze[ \t]*;', 'contained')
call s:match('dedalusObject', '\%(from\|up[ \t]\+to\)\ze[ \t]', 'contained skipwhite nextgroup=dedalusVariable')
call s:match('dedalusWithin', 'within\ze[ \t]\+\%(within[ \t]\+\w\)\@!\w', 'contained skipwhite nextgroup=dedalusVariable')
call s:match('dedalusOf', 'of\ze[ \t]\+\h', 'contained')
call s:region('dedalusLimit', 'dedalusMay', 'up[ \t]\+to' . s:stop, 'dedalusMay', [['times', '']], 'oneline contains=dedalusNumber,dedalusVariable')

" Regions end before what belongs to the clause, so that a missing parenthesis colours one clause.
let s:unclosed = [[';', 'me=s-1'], [':-', 'me=s-1'], [s:open, 'me=s-1']]
let s:clause = [[';', ''], [s:open, 'me=s-1']]
call s:region('dedalusArguments', 'dedalusParen', '(', 'dedalusParen', [[')', '']] + s:unclosed, 'contains=@dedalusTerms,dedalusAggregate')
call s:region('dedalusGroup', 'dedalusParen', '(', 'dedalusParen', [[')', '']] + s:unclosed, 'contained contains=@dedalusTerms,dedalusRelation,dedalusBuiltin,dedalusInvariant,dedalusOr')
call s:region('dedalusColumns', 'dedalusParen', '(', 'dedalusParen', [[')', '']] + s:unclosed, 'contained contains=@dedalusTerms,dedalusAggregate')
call s:region('dedalusBody', 'dedalusImplies', ':-', 'dedalusEnd', s:clause, 'contains=@dedalusTerms,dedalusRelation,dedalusBuiltin,dedalusInvariant,dedalusTiming,dedalusOtherTime,dedalusLimit,dedalusTimer')
call s:region('dedalusConst', 'dedalusDeclaration', '\%(const\|role\)\ze[ \t]\+\h', 'dedalusEnd', s:clause, 'contains=@dedalusTerms,dedalusAssign')
call s:region('dedalusStable', 'dedalusDeclaration', '\%(stable\|persistent\|ghost\)\ze[ \t]\+\h', 'dedalusEnd', s:clause, 'contains=@dedalusComments,dedalusIllegal,dedalusNumber,dedalusHead,dedalusStableBuiltin,dedalusModifier,dedalusDefault,dedalusAt,dedalusColumns,dedalusParenAlone,dedalusOperator,dedalusComma,dedalusNotin,dedalusInclude,dedalusString,dedalusOpenString')
call s:region('dedalusQueue', 'dedalusDeclaration', '\%(queue\|relation\|transient\)\ze[ \t]\+\h', 'dedalusEnd', s:clause, 'contains=@dedalusComments,dedalusWithin,dedalusIllegal,dedalusNumber,dedalusHead,dedalusStableBuiltin,dedalusColumns,dedalusParenAlone,dedalusOperator,dedalusComma,dedalusString,dedalusOpenString')
call s:region('dedalusLinearizable', 'dedalusDeclaration', 'linearizable\ze[ \t]\+\h', 'dedalusEnd', s:clause, 'contains=@dedalusComments,dedalusObject,dedalusIllegal,dedalusNumber,dedalusHead,dedalusStableBuiltin,dedalusColumns,dedalusParenAlone,dedalusOperator,dedalusComma,dedalusString,dedalusOpenString')
call s:region('dedalusPart', 'dedalusDeclaration', 'part\ze[ \t]\+\h', 'dedalusEnd', s:clause, 'contains=@dedalusComments,dedalusIllegal,dedalusHead,dedalusStableBuiltin,dedalusNumber,dedalusOperator,dedalusImplies,dedalusOf,dedalusColumns,dedalusParenAlone,dedalusComma,dedalusString,dedalusOpenString')

" Strings and comments come last: nothing begins inside them.
syntax region dedalusString start=/"\%(\%(\\.\|[^"\\]\)*"\)\@=/ skip=/\\./ end=/"/ oneline contains=dedalusEscape,dedalusBadEscape
call s:match('dedalusBadEscape', '\\.', 'contained')
call s:match('dedalusEscape', '\\\%([abfnrtv\\"]\|x\x\{2}\|u\x\{4}\|U\x\{8}\|\o\{3}\)', 'contained')
syntax match dedalusComment ~//.*~ contains=dedalusTodo,@Spell
syntax match dedalusSetting ~//[ \t]*\%(molly\|expect\):.*~ contains=dedalusSettingWord,dedalusSettingKey,dedalusVerdict,dedalusArrow
syntax match dedalusLint ~//[ \t]*lint:ignore.*~ contains=dedalusSettingWord
syntax region dedalusBlockComment start=~/\*~ end=~\*/~ contains=dedalusTodo,@Spell
syntax match dedalusSettingWord ~\%(//[ \t]*\)\@<=\%(molly:\|expect:\|lint:ignore\)~ contained
syntax match dedalusSettingKey ~[a-z-]\+\ze=~ contained
syntax match dedalusArrow ~→\|->~ contained
syntax match dedalusVerdict ~\%(certified\|vacuous\|counterexample\|proved\|refuted\)\ze\%([ \t\r]\|$\)~ contained
syntax keyword dedalusTodo TODO FIXME XXX contained

highlight default link dedalusHead Function
highlight default link dedalusRelation Function
highlight default link dedalusBuiltin Special
highlight default link dedalusStableBuiltin Special
highlight default link dedalusInvariant Structure
highlight default link dedalusVariable Identifier
highlight default link dedalusWildcard SpecialChar
highlight default link dedalusAggregate Special
highlight default link dedalusCount dedalusAggregate
highlight default link dedalusDefault dedalusModifier
highlight default link dedalusAt dedalusModifier
highlight default link dedalusWithin dedalusModifier
highlight default link dedalusTimer dedalusModifier
highlight default link dedalusObject dedalusModifier
highlight default link dedalusOf dedalusModifier
highlight default link dedalusNumber Number
highlight default link dedalusString String
highlight default link dedalusEscape SpecialChar
highlight default link dedalusBadEscape Error
highlight default link dedalusOpenString Error
highlight default link dedalusNotin Keyword
highlight default link dedalusOr Keyword
highlight default link dedalusInclude Include
highlight default link dedalusMay StorageClass
highlight default link dedalusModifier StorageClass
highlight default link dedalusDeclaration StorageClass
highlight default link dedalusTiming StorageClass
highlight default link dedalusTimingSign Operator
highlight default link dedalusOperator Operator
highlight default link dedalusAssign Operator
highlight default link dedalusComparison Operator
highlight default link dedalusImplies Operator
highlight default link dedalusComma Delimiter
highlight default link dedalusParen Delimiter
highlight default link dedalusParenAlone Delimiter
highlight default link dedalusEnd Delimiter
highlight default link dedalusIllegal Error
highlight default link dedalusComment Comment
highlight default link dedalusBlockComment Comment
highlight default link dedalusSetting Comment
highlight default link dedalusLint Comment
highlight default link dedalusSettingWord PreProc
highlight default link dedalusSettingKey PreProc
highlight default link dedalusArrow PreProc
highlight default link dedalusVerdict PreProc
highlight default link dedalusTodo Todo

delfunction s:match
delfunction s:region
let b:current_syntax = 'dedalus'
let &cpo = s:cpo
unlet s:cpo
