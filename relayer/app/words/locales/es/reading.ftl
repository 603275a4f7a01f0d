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
list-answer-voter = Pueden unirse y votar
list-answer-contributor = Se unen como colaboradores, sin voto
list-answer-observer = Se unen como observadores, sin voto
list-answer-leave-out = No incluir a estas personas
list-left-out = No se incluye a: { $names }.
list-without-vote = Sin voto: { $names }.
columns-title = ¿Es esto lo que significan tus columnas?
columns-column = Columna
columns-samples = Primeras filas
columns-meaning = Se lee como
columns-choose = Elige una respuesta.
columns-only-one = Solo una columna puede significar esto.
columns-no-name = Elige «Nombre» para la columna que contiene los nombres.
columns-many-statuses = Una lista puede tener { $limit } estados distintos, pero esta tiene { $count }. Elige otro significado.
columns-as-unused = No guardar
columns-as-name = Nombre
columns-as-last-name = Apellidos
columns-as-email = Correo
columns-as-status = Estado o tipo de miembro
columns-as-joined = Fecha de alta
columns-as-left-on = Fecha de baja
columns-as-office = Cargo
columns-as-board = En la junta (sí o no)
columns-as-term-end = Fin del mandato
columns-as-share = Capital aportado
columns-as-share-count = Número de participaciones
columns-as-owed = Importe que debe
columns-as-owed-count = Meses o años que debe
columns-as-dues = Su cuota habitual
columns-as-standing = Derecho a voto
columns-as-weight = Número de votos
columns-as-wallet = Método de acceso
list-ask-hidden = ¿Deben unirse estas personas, aunque sus filas están ocultas?
list-answer-left = Se han dado de baja
list-row-hidden = fila oculta
list-row-left = baja
list-ask-repeats = Algunas personas aparecen dos o más veces en la lista. ¿Qué significan sus filas?
list-repeats-add = Una persona: sumar los importes
list-repeats-first = Una persona: usar solo la primera fila
list-repeats-different = Personas distintas: conservar todas las filas
list-ask-first-row = ¿La fila { $row } es una persona o son los encabezados?
list-first-row-person = Una persona
list-first-row-headings = Los encabezados
list-ask-second-people = Las columnas a partir de { $column } parecen ser de una segunda persona. ¿También son miembros?
list-second-people-both = Sí, cada persona es miembro
list-second-people-first = No, solo la primera persona de cada fila
list-ask-day-or-year = ¿{ $cell } indica un día o un año?
list-day-or-year-day = Un día: el próximo con esa fecha
list-day-or-year-year = Un mes y un año
columns-other-currency = Esta columna parece estar en { $other }, pero vuestras cuentas están en { $currency }. Los importes no se convierten, así que no la guardes salvo que estén en { $currency }.
list-rows-heading = Filas que no hemos leído como miembros ({ $count })
list-rows-hint = Marca una fila para incluirla.
list-rows-sum = De la lista se { $taken ->
    [one] ha leído { $taken } persona
   *[other] han leído { $taken } personas
    } y se { $left ->
    [one] ha omitido { $left } fila
   *[other] han omitido { $left } filas
    }.
list-skipped-title = Está encima de los encabezados.
list-skipped-comment = Empieza por #, como un comentario.
list-skipped-headings = Repite los encabezados.
list-skipped-total = Parece un total.
list-skipped-no-name = No tiene nombre.
list-skipped-no-address = No tiene dirección de correo, así que puede ser un título.
list-skipped-answer = Se omite por la respuesta sobre { $subject }.
list-skipped-left = Está de baja desde el { $day }, según { $column }.
list-skipped-repeat = Repite la fila { $row }.
list-hidden-rows = las filas ocultas
list-nobody-left = Se ha omitido a todas las personas de la lista, debido a { $causes }. Cambia esa respuesta o marca las filas que quieras incluir.
list-rejoined = Estas personas cuentan como miembros, porque su alta es posterior a su baja: { $names }.
list-left-out-money = Los importes de { $names } no estarán en la contabilidad, así que guárdalos aparte. { $totals }
list-total-shares = Las aportaciones suman { $amount }.
list-total-owed = Los atrasos suman { $amount }.
list-total-reach = Además de a ti, podemos avisar a { $email } por correo y a { $paper } en papel.
field-period-value = Cuota de un mes o un año
hint-period-value = Cada número de esa columna se multiplica por este importe.
own-row = ¿Cuál eres tú?
own-row-nobody = No estoy en esta lista
own-row-same-address = { $name } tiene tu dirección de correo. Comprueba si eres tú.
wizard-column-dues = Cuota
import-total-capital = Capital aportado: { $amount } en total, de { $people }.
import-total-dues = Atrasos: { $amount } en total, de { $people }.
import-own-dues = La lista indica la cuota de { $people }. Un importe distinto de la cuota general pasa a ser su cuota propia, por el mismo periodo.
fault-own-dues-alone = La lista indica la cuota de cada miembro. Escribe también la cuota general y cada cuánto se paga.
fault-amount-negative = Escribe un importe de 0 o más. { $amount } es negativo.
fault-overdrawn = La contabilidad no puede empezar por debajo de 0. Deja esto vacío y registra el saldo cuando la cuenta ya no esté en descubierto.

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
