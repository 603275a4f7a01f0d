## Questions about a bank statement

doubt-sheet = El archivo tiene varias hojas. ¿Cuál es el extracto?
doubt-fees = ¿Los importes ya incluyen las comisiones de { $column }?
doubt-undated = Algunas filas no tienen fecha en { $column }. ¿Qué significa?
answer-fees-included = Sí, o cada comisión tiene su propia fila
answer-fees-additional = No, el banco las cobró aparte
answer-all-accounts = Todas las filas son nuestras
answer-ignore-balance = Ignorar el saldo en este archivo
answer-no-money = No se movió dinero
column-role-account = Indica en cuál de nuestras cuentas está
statement-answers = Respuestas sobre este archivo
statement-forget = Olvidar las respuestas y empezar de nuevo
left-out-corrected = El banco ha sustituido o eliminado la línea { $line }: { $text }
left-out-corrects-earlier = La línea { $line } corrige un movimiento que no está en este archivo y se ha omitido: { $text }. Importa un extracto que incluya ambos.
fault-statement-archive = Un ZIP solo puede contener varios extractos si todos son archivos CAMT del mismo tipo, y { $name } no lo es. Descomprímelo e importa los extractos uno a uno.
fault-statement-in-archive = En { $name }: { $fault }

## Questions about a list of members

list-needs-answers = Responde a las preguntas que hay debajo de la lista.
list-which-sheet = ¿En qué hoja están los miembros actuales?
list-sheet-read = Solo se ha leído la hoja { $name }.
list-ask-value = ¿Qué significa { $value } en { $column }?
list-ask-blank = ¿Qué significa una celda vacía en { $column }?
list-ask-lapsed = Parece que estas personas se han dado de baja, o sus filas están ocultas. ¿Deben unirse?
list-answer-voter = Pueden unirse y votar
list-answer-contributor = Se unen como colaboradores, sin voto
list-answer-observer = Se unen como observadores, sin voto
list-answer-leave-out = No incluir a estas personas
list-strictest = Si varias respuestas se refieren a una persona, se aplica la más restrictiva.
list-other-values = ¿Hay algo más en la lista que indique quién vota?
list-left-out = No se incluye a: { $names }.
list-without-vote = Sin voto: { $names }.

## Pictures that a browser scrambles

photo-scrambled = La protección de tu navegador contra la huella digital impide que esta página reduzca la foto. Elige un archivo más pequeño.
card-scrambled = La protección de tu navegador contra la huella digital impide que esta página lea la cámara. Escribe el código.

## The year's report

submit-report-year = Mostrar y recordar el mes
report-capital = El capital social cambió el saldo en { $amount }. No es un ingreso ni un gasto.
report-bank = De los libros al banco
report-unpaid = Aprobado pero aún sin pagar
report-held = Guardado para grupos conjuntos y comités
report-in-transit = Otras transferencias y correcciones en curso
report-bank-expected = El banco debería tener
report-no-statement = No se ha importado ningún extracto con saldo de este año.
fault-report-month = El primer mes debe estar entre 1 y 12, pero es { $month }.
